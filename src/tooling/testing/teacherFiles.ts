// A lesson and a course that a teacher has written.
import { readFileSync } from 'node:fs';

export const OWN_LESSON = `id: raft
title: <b>Mine</b>
start: { cluster: small }
tasks:
  - id: elect
    text: Create the ConfigMap.
    check: [get: configmap/a]
    solution: [run: kubectl create configmap a]
`;

export const OWN_COURSE = `id: week
title: Cloud computing
chapters:
  - use: why
  - { id: mine, title: Mine, understand: [talk.yaml], predict: [try.yaml], practice: [실습.yaml] }
`;

/** The files that the course names. */
export const COURSE_FILES = {
  'talk.yaml': `id: talk
title: My talk
chapters:
  - title: One
    steps: [{ id: start, kind: title, text: Welcome, prose: Read this first. }]
`,
  'try.yaml': readFileSync('src/course/scenarios/experiments/ubuntu.yaml', 'utf8'),
  '실습.yaml': `id: lab
title: My lab
start: { cluster: small }
tasks:
  - id: create
    text: Create the ConfigMap.
    check: [get: configmap/a]
    solution: [run: kubectl create configmap a]
`,
};
