import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeParameters, linkSteps } from './address.ts';
import { blockPanels } from './blockPanels.ts';
import { parseLink } from './parseLink.ts';
import { readSelection } from './selection.ts';

const url = (text: string): URL => new URL(text, 'http://host/');
const parse = (text: string) => parseLink(url(text));

describe('a written link', () => {
  it('has the steps of the query, then those of the fragment in order', () => {
    const link = parse(
      '?mode=ipvs&panel=traffic&utm_source=x&ref=y#template=job&wait=1s&do=k+get%20po%20-l=a=b&wait=2s&select=Node/cp-1',
    );
    expect(link).toMatchObject({ panel: 'traffic', select: 'Node/cp-1', problems: [] });
    expect(link.steps.map((s) => s.value)).toEqual(['ipvs', 'job', '1s', 'k get po -l=a=b', '2s']);
  });

  it('may be copied from HTML source', () => {
    const link = '?seed=2&mode=ipvs#template=deployment&wait=20s';
    expect(parse(link.replaceAll('&', '&amp;'))).toEqual(parse(link));
    expect(parse(link).steps).toHaveLength(3);
  });

  it.each([
    ['#do=echo+%C7%D1', 'encoding'],
    ['?template=deploymnt', 'typo'],
    ['?tempalte=job', 'typo'],
    ['?template=__proto__', 'choice'],
    ['?embed=map,nothing', 'choice'],
    ['?view=racks', 'choice'],
    ['?details=yes', 'choice'],
    ['?seed=-1', 'seed'],
    ['#wait=30', 'wait'],
    ['#wait=2h', 'wait'],
    ['#do=', 'empty'],
    ['#seed=2', 'place'],
    ['#constructor=1', 'name'],
    ['?lesson=raft#wait=1s', 'conflict'],
  ])('%s is reported as %s', (text, reason) => {
    expect(parse(text)).toMatchObject({ steps: [], problems: [{ reason }] });
  });

  it.each(['session', 'service', 'roles', 'beta', 'cells', 'subjects', 'Namespace'])(
    "ignores another site's %s=, which resembles a screen parameter",
    (name) => {
      expect(parse(`?${name}=1`).problems).toEqual([]);
    },
  );

  it('reports a misspelled screen parameter of 1.1.0', () => {
    expect(parse('?detail=1').problems).toMatchObject([{ reason: 'typo', detail: 'details=' }]);
  });

  it('has at most 100 steps', () => {
    const link = parse(`#${'wait=1s&'.repeat(500)}`);
    expect([link.steps.length, link.problems[0]?.reason]).toEqual([100, 'count']);
  });

  it('is neither a selection nor a share code', () => {
    const hashes = ['#Pod/default/web', '#run=1.abc', '#wait=1s', '#wait=1s&select=Node/a'];
    expect(hashes.map(readSelection)).toEqual(['Pod/default/web', '', '', 'Node/a']);
    expect(hashes.flatMap((hash) => parse(hash).problems)).toEqual([]);
  });

  it('carries any text unchanged, without characters that end a Markdown link', () => {
    fc.assert(
      fc.property(fc.oneof(fc.string(), fc.string({ unit: 'grapheme' })), (value) => {
        const fragment = encodeParameters([{ name: 'do', value }]);
        expect(fragment).not.toMatch(/[\s()<>"']/);
        expect(linkSteps(url(`#${fragment}`))).toEqual([{ name: 'do', value }]);
      }),
    );
  });

  it('gives a block the panels that the named ones need', () => {
    expect(['canvas', 'editor', 'why,editor', 'nothing'].map(blockPanels)).toEqual([
      ['map'],
      ['map', 'editor'],
      ['why', 'editor'],
      ['map'],
    ]);
  });
});

it('accepts the former tab Load', () => {
  expect(parse('?view=traffic&tab=load').problems).toEqual([]);
});
