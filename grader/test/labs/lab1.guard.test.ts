import { guardLab } from './audit-lab.ts';

guardLab(1);
