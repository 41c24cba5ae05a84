import { KUBECTL_GOLDEN } from '../kubectl.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(KUBECTL_GOLDEN);
