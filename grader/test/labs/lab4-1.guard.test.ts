import { guardLab } from './guard-lab.ts';

guardLab(import.meta.filename);
