import { auditLab } from './audit-lab.ts';

auditLab(4, ['accepts-every-round', 'each-later-learn-decides']);
