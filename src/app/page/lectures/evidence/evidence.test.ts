import { describe, expect, it } from 'vitest';
import { isHidden } from '../../../views/application/still/hiddenCallouts.ts';
import { alignTables } from './alignTables.ts';
import { changedLines } from './changedLines.ts';
import type { Row, Source } from './Evidence.ts';
import { giveWay, isBetterApart, layOutEvidence, wholeBeside } from './layOutEvidence.ts';
import { briefRows, outputRows } from './outputRows.ts';
import { yamlRows } from './yamlRows.ts';

function source(is: 'line' | 'manifest', text: string, output = ''): Source {
  const script = { is, text, namespace: 'default', files: {} };
  return { script, at: 0, output, hasFailed: false, edits: [] };
}

const SIGNS: Record<string, string> = { added: '+', removed: '-' };
const texts = (rows: readonly Row[]) => rows.map(({ kind, text }) => (SIGNS[kind] ?? '') + text);

const WIDE = source(
  'line',
  'kubectl get pods -o wide',
  `NAME                   READY   STATUS    RESTARTS     AGE   IP           NODE       NOMINATED NODE   READINESS GATES
web-5566847449-clkhd   1/1     Running   1 (8s ago)   40s   10.244.3.2   worker-1   <none>           <none>
web-5566847449-nn6cc   0/1     Pending   0            40s                worker-2   <none>           <none>
web-5566847449-tvmjw   1/1     Running   0            40s   10.244.5.2   worker-3   <none>           <none>
`,
);

describe('output', () => {
  it('keeps the header of a chosen row, and an empty cell in its column', () => {
    const rows = outputRows(WIDE, { lines: [3], columns: ['STATUS', 'IP', 'NODE'] });
    expect(texts(alignTables(rows, 80)).slice(1)).toEqual([
      'STATUS   IP  NODE',
      '…',
      'Pending      worker-2',
      '…',
    ]);
  });

  it("leaves out the simulator's advice", () => {
    const output =
      'pod/web created\nnote: pulling ngnix will fail because the name looks like a typo. Did you mean nginx?';
    expect(texts(outputRows(source('line', 'kubectl run web', output), {}))).toEqual([
      '$ kubectl run web',
      'pod/web created',
    ]);
  });

  it("keeps a program's own notes and hints", () => {
    const lines = ['note: the cache is cold', 'hint: run the migration first'];
    const logs = source('line', 'kubectl logs web', lines.join('\n'));
    expect(texts(outputRows(logs, {})).slice(1)).toEqual(lines);
  });

  it('narrows the gutters of a table that then fits', () => {
    const rows = outputRows(WIDE, { columns: ['READY', 'STATUS', 'AGE'] });
    expect(texts(alignTables(rows, 17)).slice(1, 3)).toEqual([
      'READY STATUS  AGE',
      '1/1   Running 40s',
    ]);
  });

  it('continues a wide table below itself', () => {
    const lines = texts(alignTables(outputRows(WIDE, {}), 50));
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(50);
    expect(lines).toContain('web-5566847449-clkhd  1/1    Running  1 (8s ago)');
    expect(lines).toContain('web-5566847449-clkhd  40s  10.244.3.2  worker-1');
  });

  it('shows the end of a log and the beginning of anything else, and marks the cut', () => {
    const shown = (command: string) =>
      texts(outputRows(source('line', command, '123456789'.split('').join('\n')), {}))
        .slice(1)
        .join('');
    expect(shown('kubectl logs web')).toBe('…23456789');
    expect(shown('curl shop.test')).toBe('12345678…');
  });
});

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
      - name: nginx
        # The color
        env:
        - name: SIZE
          value: big
        - name: COLOR
          value: blue
`;

describe('YAML', () => {
  const shown = (...all: Source[]) => texts(yamlRows(changedLines(all.at(-1)!, all)));
  const [blue, red] = [source('manifest', WEB), source('manifest', WEB.replace('blue', 'red'))];
  const PARENTS = [
    'Deployment web',
    'spec:',
    '  template:',
    '    spec:',
    '      containers:',
    '      - name: nginx',
    '        env:',
  ];
  const CHANGE = [
    ...PARENTS,
    '        - name: COLOR',
    '-          value: blue',
    '+          value: red',
  ];

  it('shows a change below its parent keys', () => {
    expect(shown(blue, red)).toEqual(CHANGE);
  });

  it('compares with the same object in any file, but not with a rejected version', () => {
    const typed = source('line', `kubectl apply -f - <<'EOF'\nkind: Service\n---\n${WEB}EOF`);
    const rejected = { ...source('manifest', WEB.replace('blue', '1')), hasFailed: true };
    const other = source('manifest', WEB.replace('name: web', 'name: api'));
    expect(shown(typed, rejected, other, red)).toEqual(CHANGE);
  });

  it('shows what was applied if the command rewrites its file', () => {
    const piped = source('line', `sed s/blue/red/ <<EOF | kubectl apply -f -\n${WEB}EOF`);
    const edits = [{ before: WEB, after: WEB.replace('blue', 'red') }];
    expect(shown(blue, { ...piped, edits })).toEqual(CHANGE);
  });

  it('does not compare with an object in another namespace', () => {
    const other = source('line', `kubectl apply -n test -f - <<EOF\n${WEB}EOF`);
    expect(shown(other, red)).toEqual(shown(red));
  });

  it('names an item that begins with an unrelated block', () => {
    const pod = (image: string) =>
      source(
        'manifest',
        `kind: Pod\ncontainers:\n- env:\n  - name: A\n  image: ${image}\n  name: app`,
      );
    expect(shown(pod('a'), pod('b')).slice(2)).toEqual([
      '- name: app',
      '-  image: a',
      '+  image: b',
    ]);
  });

  it('leaves out the boilerplate of a new manifest', () => {
    expect(shown(blue)).toEqual([...PARENTS, ...WEB.trimEnd().split('\n').slice(-4), '…']);
  });

  it('marks each place where lines are omitted', () => {
    const cut = yamlRows(changedLines(red, [blue, red])).filter((row) => row.isCut);
    expect(texts(cut)).toEqual(['Deployment web', 'spec:', '  template:', '        env:']);
  });

  it('finds nothing in text that is not a manifest', () => {
    for (const text of ['', 'hello', '[: {', '- a'])
      expect(shown(source('manifest', text))).toEqual([]);
  });
});

describe('when space is short', () => {
  const refusal =
    'error when evicting pods/"db-0" -n "default" (will retry after 5s): Cannot evict pod';
  const retries = Array.from({ length: 4 }, () => ['evicting pod default/db-0', refusal]).flat();
  const drain = source(
    'line',
    'kubectl drain worker-3',
    ['node/worker-3 cordoned', ...retries, 'a', 'b'].join('\n'),
  );
  const claims = Array.from({ length: 9 }, (_, i) => `data-${i}   Bound`);
  const list = source('line', 'kubectl get pvc', ['NAME     STATUS', ...claims].join('\n'));

  it('output keeps the command, then each error once, then the lines that name the subject', () => {
    expect(texts(briefRows(drain, {}, ['worker-3', 'db-0']))).toEqual([
      '$ kubectl drain worker-3',
      'node/worker-3 cordoned',
      'evicting pod default/db-0',
      refusal,
      '…',
    ]);
  });

  it('a lookup keeps its answer', () => {
    const lines = [
      'Server: 10.96.0.10',
      'Address: 10.96.0.10:53',
      'Name: web',
      'Address: 10.96.0.9',
    ];
    const rows = briefRows(source('line', 'nslookup web', lines.join('\n')), {}, ['web']);
    expect(texts(rows).slice(-2)).toEqual(lines.slice(-2));
  });

  it('a table keeps its header and the subject, and counts what it omits', () => {
    const rows = briefRows(list, {}, ['data-8']).slice(1);
    const shown = rows.map(({ cells, omitted }) => omitted ?? cells![0]);
    expect(shown).toEqual(['NAME', 'data-0', 'data-1', 6, 'data-8']);
    expect(outputRows(list, {}).at(-1)!.omitted).toBe(2);
  });

  it('a single line is shown instead of its count', () => {
    const rows = briefRows(source('line', 'ls', 'a\nb\nc\nd'), {}, []);
    expect(texts(rows)).toEqual(['$ ls', 'a', 'b', 'c', 'd']);
  });

  it('a whole table beside the picture takes smaller type rather than two parts', () => {
    const nodes = ['cp-1    ', 'worker-1'].map(
      (name) => `${name}   Ready    control-plane   45s   v1.36.3`,
    );
    const output = ['NAME       STATUS   ROLES           AGE   VERSION', ...nodes].join('\n');
    const cards = [
      { is: 'output', rows: outputRows(source('line', 'kubectl get nodes', output), {}) },
    ] as const;
    const column = { width: 444, height: 496 };
    const brief = {
      place: 'beside',
      fontSize: 22,
      columns: 37,
      cards: column,
      picture: column,
      scrolls: false,
    } as const;
    const { fontSize, columns } = wholeBeside(cards, brief)!;
    expect([fontSize, alignTables(cards[0].rows, columns).length]).toEqual([20, 4]);
  });

  it('output uses the height beside the picture, and takes no more of its width', () => {
    const whole = [{ is: 'output', rows: outputRows(list, {}) }] as const;
    const brief = [{ is: 'output', rows: briefRows(list, {}, []) }] as const;
    const layout = layOutEvidence(
      brief,
      { width: 1184, height: 496 },
      { width: 860, height: 452 },
      false,
    );
    const { picture, cards, fontSize } = wholeBeside(whole, layout)!;
    expect(picture).toEqual(layout.picture);
    expect(cards.height).toBeGreaterThan(layout.cards.height);
    expect(fontSize).toBeGreaterThanOrEqual(20);
    expect(wholeBeside(whole, { ...layout, picture: { ...picture, height: 200 } })).toBeUndefined();
  });

  it('output gives way only if the picture needs the room', () => {
    const card = {
      is: 'output',
      rows: outputRows(list, {}),
      brief: briefRows(list, {}, []),
    } as const;
    const rowsBeside = (width: number) =>
      giveWay([card], { width: 1184, height: 496 }, { width, height: 440 }, false)[0]!.rows;
    expect(rowsBeside(760)).toBe(card.rows);
    expect(rowsBeside(1184)).toBe(card.brief);
  });
});

describe('layout', () => {
  const [slide, wanted] = [
    { width: 1184, height: 496 },
    { width: 860, height: 440 },
  ];
  const table = { is: 'output', rows: outputRows(WIDE, {}) } as const;
  const manifest = source('manifest', WEB);
  const yaml = { is: 'yaml', rows: yamlRows(changedLines(manifest, [manifest])) } as const;

  it.each([
    ['below', table],
    ['beside', yaml],
  ] as const)('has large type %s the picture', (place, card) => {
    const layout = layOutEvidence([card], slide, wanted, false);
    expect(layout).toMatchObject({ place, scrolls: false });
    expect(layout.fontSize).toBeGreaterThanOrEqual(22);
  });

  it('puts short YAML beside the picture and a wide table below both', () => {
    const short = { ...yaml, rows: yaml.rows.slice(0, 4) };
    expect(isBetterApart([short, table], slide, wanted)).toBe(true);
    expect(isBetterApart([table], slide, wanted)).toBe(false);
  });

  it('leaves the whole width to a picture without cards', () => {
    const low = { ...slide, height: 380 };
    expect(layOutEvidence([], low, wanted, false).picture.width).toBe(slide.width);
  });

  it('does not split a table that fits across the slide', () => {
    const rows = outputRows(WIDE, { columns: ['NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE'] });
    const diagram = { width: 760, height: 440 };
    const { columns } = layOutEvidence([{ is: 'output', rows }], slide, diagram, false);
    expect(alignTables(rows, columns)).toHaveLength(rows.length);
  });

  it('fits a wide table on a phone, and scrolls only what cannot fit', () => {
    const phone = { width: 366, height: 554 };
    expect(layOutEvidence([table], phone, phone, true).scrolls).toBe(false);
    expect(layOutEvidence([yaml, yaml, table], phone, phone, true)).toMatchObject({
      scrolls: true,
      fontSize: 12,
    });
  });
});

it.each([
  ['all', true],
  ['env-outdated', true],
  ['env-outdated Secret/default/db', true],
  ['env-outdated ConfigMap/default/db', false],
  ['Deployment/default/we', false],
])('hide: %s', (entry, expected) => {
  const problem = {
    id: 'env-outdated',
    object: 'Deployment/default/web',
    other: 'Secret/default/db',
  } as const;
  expect(isHidden(problem, [entry])).toBe(expected);
});
