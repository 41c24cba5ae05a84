import { API_GOLDEN } from '../api.ts';
import { testRecordings } from './testRecordings.ts';

testRecordings(API_GOLDEN);
