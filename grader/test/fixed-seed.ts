import fc from 'fast-check';

// Properties without a seed of their own try the same values in every run.
fc.configureGlobal({ seed: 1 });
