import { testSimultaneousWrites } from './simultaneous.ts';

testSimultaneousWrites(100);
