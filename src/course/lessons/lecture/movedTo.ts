const MOVED = [
  [
    'chapter-pods',
    ['api-server', 'running', 'components', 'pod', 'tags', 'only-local'],
    'more-pods',
  ],
  ['chapter-pods', ['digest'], 'more-config'],
  ['chapter-controllers', ['init', 'never-ends', 'sidecar'], 'more-controllers'],
  ['chapter-services', ['headless', 'no-dns'], 'more-services'],
  ['chapter-config', ['pull-secret', 'repository', 'kustomize'], 'more-config'],
] as const;

/** Returns the lecture to which a released step has moved. `lecture` is an ID or an item's key. */
export function movedTo(lecture: string, step: string | undefined): string | undefined {
  const id = lecture.replace(/^lecture\//, '');
  return MOVED.find(([from, steps]) => from === id && steps.some((one) => one === step))?.[2];
}
