import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { decodeText } from '../../base/link/shareCode.ts';
import { lectureFragment } from './lectureLink.ts';
import { useLectures } from './lectureList.ts';

it('a link holds 30 steps with notes in two languages, but not the whole built-in lecture', async () => {
  const { source } = useLectures.getState()[0]!;
  const lecture = parse(source) as { chapters: { steps: unknown[] }[] };
  const steps = lecture.chapters.flatMap((chapter) => chapter.steps).slice(0, 30);
  const part = stringify({ ...lecture, chapters: [{ title: 'All', steps }] });
  expect(await decodeText((await lectureFragment(part))!.replace('#lecture=', ''))).toBe(part);
  expect(await lectureFragment(source)).toBeUndefined();
});
