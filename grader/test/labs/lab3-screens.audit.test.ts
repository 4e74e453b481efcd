import { testScreens } from './screens/screen-tests.ts';

testScreens(3, ['timer-set-with-old-delay']);
