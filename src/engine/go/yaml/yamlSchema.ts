import type { ScalarTag, Tags } from 'yaml';

/** Returns a pattern of `source` in which underscores may follow each character but none leads. */
function withUnderscores(source: string): RegExp {
  return new RegExp(`^(?:${source.replaceAll(']', ']_*')})$`);
}

const INTEGER: ScalarTag = {
  tag: 'tag:yaml.org,2002:int',
  default: true,
  test: withUnderscores(
    '(?:[-+])?[0](?:(?:[0-7])*|[oO](?:[0-7])+|[xX](?:[0-9a-fA-F])+|[bB](?:[01])+)|(?:[-+])?[1-9](?:[0-9])*',
  ),
  resolve(text) {
    const value = Number(text.replace(/[-+_]/g, '').replace(/^0(?=\d)/, '0o'));
    return text.startsWith('-') ? 0 - value : value;
  },
};

const FLOAT: ScalarTag = {
  tag: 'tag:yaml.org,2002:float',
  default: true,
  test: withUnderscores(
    '(?:[-+])?(?:\\.(?:[0-9])+|(?:[0-9])+(?:[.](?:[0-9])*)?)(?:[eE](?:[-+])?(?:[0-9])+)?',
  ),
  resolve(text) {
    const value = Number(text.replaceAll('_', ''));
    return Number.isFinite(value) ? value : text;
  },
};

const KEPT = /:(?:map|seq|str|null|bool|merge)$/;

/**
 * Returns the tags of YAML 1.1 as Go reads it: `no` is false and `0o14` is 12; times, base 60,
 * `e2` and `.` are text. Models: go.yaml.in/yaml/v2 resolve.go
 */
export function goTags(all: Tags): Tags {
  const kept = all.filter(
    (t) => typeof t === 'string' || KEPT.test(t.tag) || (t as ScalarTag).test?.test('.inf'),
  );
  return [...kept, INTEGER, FLOAT];
}
