import { CILIUM_GOLDEN } from '../cilium.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(CILIUM_GOLDEN);
