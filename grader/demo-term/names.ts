export const FIRST_NAMES =
  `Ada Bjarne Cleo Dag Eva Filip Grete Harald Ingrid Jonas Kari Lars Maria Nils Olga Per
  Ragnhild Sverre Tone Ulrik Vera Wenche Yngve Åse`.split(/\s+/);
export const LAST_NAMES =
  `Aasen Berg Dahl Eide Foss Gundersen Haugen Iversen Johansen Knutsen Lie Moe Nilsen Olsen
  Ruud Solberg Tangen Vik`.split(/\s+/);
