import { guardLab } from './guard-lab.ts';

guardLab(7);
