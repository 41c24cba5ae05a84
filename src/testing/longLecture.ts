/** Returns the actions of a recording that scales or updates a Deployment every 15 s, with their times, s. */
export function repeatedChanges(count: number): readonly { run: string; at: number }[] {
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
    recorded: { engine: 'mixed' },
    steps,
  };
  return JSON.stringify({ id: 'long', title: 'Long', chapters: [chapter] });
}
