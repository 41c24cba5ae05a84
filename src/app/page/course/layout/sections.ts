import { COPY_SECTION, OWN_SECTION } from '../../../base/experimentFiles/experimentNames.ts';

const TEACHING: ReadonlySet<string> = new Set(['teach', 'class', 'lectures', OWN_SECTION]);

/** Returns whether a section of the course page belongs to Teach. */
export function isTeaching(section: string): boolean {
  return TEACHING.has(section) || section.startsWith(COPY_SECTION);
}

/** Returns what a learner sees in a section. Release 1.2.0 had a page for each of these names. */
export function learnerPageOf(section: string): 'chapter' | 'index' | 'test' | 'progress' {
  if (['index', 'domains'].includes(section)) return 'index';
  if (['test', 'exam', 'puzzle'].includes(section)) return 'test';
  return section === 'progress' ? section : 'chapter';
}
