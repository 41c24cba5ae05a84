import { create } from 'zustand';
import type { Student } from '../../../../lessons/class/Student.ts';

/** The students whose files a teacher has opened. They are not stored in the browser. */
export const useClass = create<readonly Student[]>(() => []);
