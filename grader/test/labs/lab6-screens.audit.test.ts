import { testScreens } from './screens/screen-tests.ts';

testScreens(6, ['heartbeat-timer-not-set-again', 'replicate-on-every-reply']);
