import { CONTROLLER_GOLDEN } from '../controller.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(CONTROLLER_GOLDEN);
