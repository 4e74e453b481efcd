import { testScreens } from './screens/screen-tests.ts';

testScreens(7);
