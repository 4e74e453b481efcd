import { testScreens } from './screens/screen-tests.ts';

testScreens(4, ['retry-timer-not-set', 'sync-before-put']);
