import { afterEach, expect, it, vi } from 'vitest';
import { cp949 } from '../../../tooling/testing/savedForms.ts';
import { forgetConsent } from './consent.ts';
import { useDownloadQuestion } from '../stores/downloadStore.ts';
import { fetchCourse } from './fetchCourse.ts';

const PAGE = 'https://school.test/lab/?lang=en';

function serve(files: Readonly<Record<string, string | Buffer>>) {
  const fetch = vi.fn(async (url: URL | string) => {
    const { pathname } = new URL(url);
    return new Response(Uint8Array.from(Buffer.from(files[pathname] ?? '')), {
      status: pathname in files ? 200 : 404,
    });
  });
  vi.stubGlobal('fetch', fetch);
  return fetch;
}

afterEach(() => void vi.unstubAllGlobals());

it.each(['week', 'week/', '/lab/week/course.yaml'])('fetches the folder of %s', async (address) => {
  const index = 'id: w\ntitle: W\nlessons: [a.md, missing.yaml]';
  serve({ '/lab/week/course.yaml': index, '/lab/week/a.md': 'A' });
  expect(await fetchCourse(address, PAGE)).toEqual({
    value: { 'course.yaml': index, 'a.md': 'A' },
  });
});

it.each([
  'https://other.test/a.yaml',
  '//other.test/',
  'data:,a.yaml',
  'http://',
  'http://school.test/a.yaml',
  'https://school.test:8443/a.yaml',
  'https://www.school.test/a.yaml',
])('refuses %s without a request', async (address) => {
  const fetch = serve({});
  expect(await fetchCourse(address, PAGE)).toMatchObject({ problems: [{ code: 'origin' }] });
  expect(fetch).not.toHaveBeenCalled();
});

it('names a missing file, and stops reading one that does not end', async () => {
  const fetch = serve({});
  expect(await fetchCourse('x', PAGE)).toMatchObject({
    problems: [{ detail: '/lab/x/course.yaml' }],
  });
  const endless = new ReadableStream({ pull: (c) => c.enqueue(new Uint8Array(150_000)) });
  fetch.mockResolvedValue(new Response(endless));
  expect(await fetchCourse('a.yaml', PAGE)).toMatchObject({
    problems: [{ file: 'a.yaml', code: 'tooLarge' }],
  });
});

it('reads UTF-16, and refuses another encoding with file and line', async () => {
  const index = Buffer.from('\uFEFFid: w\ntitle: W\nlessons: [a.md]', 'utf16le');
  serve({ '/lab/course.yaml': index, '/lab/a.md': Buffer.from('\uFEFF# 한\n', 'utf16le') });
  expect(await fetchCourse('.', PAGE)).toMatchObject({ value: { 'a.md': '# 한\n' } });
  serve({ '/lab/course.yaml': index, '/lab/a.md': cp949('a\n한') });
  expect(await fetchCourse('.', PAGE)).toMatchObject({
    problems: [{ file: 'a.md', line: 2, code: 'encoding' }],
  });
});

it.each([
  ['https://github.com/o/r', '/o/r/HEAD'],
  ['https://github.com/o/r/tree/main/week', '/o/r/main/week'],
  ['https://github.com/o/r/blob/main/course.yaml', '/o/r/main'],
  ['https://raw.githubusercontent.com/o/r/main/week/', '/o/r/main/week'],
])('downloads the course %s after one question', async (address, folder) => {
  forgetConsent();
  const index = 'id: w\ntitle: W\nlessons: [a.md, missing.md]';
  const fetch = serve({ [`${folder}/course.yaml`]: index, [`${folder}/a.md`]: 'A' });
  const asked: unknown[] = [];
  const stop = useDownloadQuestion.subscribe((question) => {
    if (question) asked.push([question.path, fetch.mock.calls.length]);
    question?.answer(true);
  });
  expect(await fetchCourse(address, PAGE).finally(stop)).toEqual({
    value: { 'course.yaml': index, 'a.md': 'A' },
  });
  expect(asked).toEqual([[`${folder}/course.yaml`, 0]]);
});
