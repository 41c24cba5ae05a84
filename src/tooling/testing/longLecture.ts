import { EPOCH, SECOND } from '../../engine/sim/time.ts';

/** Returns the actions of a recording that scales or updates a Deployment every 15 s, with their times, s. */
function repeatedChanges(count: number): readonly { run: string; at: number }[] {
  return Array.from({ length: count }, (_, n) => {
    const change =
      n % 3 === 0
        ? `set env deployment/web VERSION=${n}`
        : `scale deployment web --replicas=${2 + (n % 4)}`;
    const create = 'create deployment web --image=nginx:1.27 --replicas=2';
    return { run: `kubectl ${n === 0 ? create : change}`, at: 10 + 15 * n };
  });
}

/** Returns a lecture file with one slide for each of these changes, as recorded or as written by hand. */
export function longLecture(slides: number, form: 'recorded' | 'written'): string {
  const steps = repeatedChanges(slides).map(({ run, at }, n) => ({
    id: `slide-${n + 1}`,
    kind: 'tour',
    text: `Slide ${n + 1}`,
    ...(form === 'recorded'
      ? { do: [{ run, at: `${at}s` }], at: `${at + 14}s` }
      : { do: [{ run }, { wait: '15s' }] }),
  }));
  const chapter = {
    title: 'Changes',
    start: { cluster: 'small' },
    recorded: { engine: 'mixed', version: 'v1.36.3' },
    steps,
  };
  return JSON.stringify({ id: 'long', title: 'Long', chapters: [chapter] });
}

/** Returns the same lecture as release 1.1.0 stored it during the recording, with thumbnails of the usual size. */
export function longRecording(count: number): string {
  const changes = repeatedChanges(count);
  const actions = changes.map(({ run, at }, n) => ({
    commands: [n],
    at: EPOCH + at * SECOND,
    fields: { at: `${at}s` },
    script: { is: 'line', text: run, namespace: 'default', files: {} },
  }));
  const slides = changes.map(({ at }, n) => ({
    id: `slide-${n + 1}`,
    at: EPOCH + (at + 14) * SECOND,
    history: '',
    picture: { kind: 'tour' },
    title: '',
    text: `Slide ${n + 1}`,
    notes: '',
    thumbnail: `data:image/svg+xml,<svg xmlns="http://www.w3.org/2000/svg" id="${String(n).padEnd(10_000, '-')}"/>`,
  }));
  const chapters = [{ title: 'Changes', start: { cluster: 'small' }, actions, slides }];
  return JSON.stringify({ id: 'long', title: 'Long', language: 'en', added: count, chapters });
}
