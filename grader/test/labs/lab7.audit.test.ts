import { auditLab } from './audit-lab.ts';

auditLab(7, ['reads-pass-locks']);
