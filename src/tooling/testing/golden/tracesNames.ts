import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';

/**
 * Brings names, addresses and times of a recording and of a replay to one form: what is random or
 * depends on which node was chosen becomes a placeholder.
 */
export interface Canon {
  /** A text without its random parts. */
  text(s: string): string;
}

const NODE = /\b(?:worker-\d+|control-plane)\b(?![./])/g;
const ZONE = /\bzone-[a-z]\b/g;
const DURATION = /\b\d+(?:\.\d+)?(?:ms|µs|s)\b/g;
/** The generated name of a Pod whose creation was refused. */
const NEVER_MADE = /((?:pods|Pod) "(?:[a-z0-9*]+-)+)[bcdfghjklmnpqrstvwxz2456789]{5}"/g;
/** Of two thresholds that a disk is below, a kubelet names one at random: 10 % or 15 % of 100 Gi. */
const DISK_THRESHOLD = /(?<=Threshold quantity: )(?:10737418400|16106128000)\b/;

/** Replaces text parts that depend on chance, node choice and measured durations. */
function common(s: string): string {
  const placed = s.replace(NEVER_MADE, '$1*"').replace(NODE, '<node>').replace(ZONE, '<zone>');
  const addressed = placed
    .replace(DISK_THRESHOLD, '<threshold>')
    .replace(/\b172\.\d+\.\d+\.\d+\b/g, '<node-ip>')
    .replace(/\b10\.\d+\.\d+\.\d+\b/g, '<ip>');
  return addressed.startsWith('Successfully pulled image')
    ? addressed.replace(DURATION, '<duration>')
    : addressed;
}

/** A lease holder: host and a UUID, or the recording's name for it. */
export const HOLDER = /<[\w-]+ instance \d+>|\b[\w-]+_[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]{22}\b/g;

/** Index behind the `>` that closes the `<` at `from`. */
function closing(s: string, from: number): number {
  let depth = 0;
  for (let i = from; i < s.length; i++) {
    // The placeholder of a recreated object, such as `<ip db-0 6`, lacks its closing bracket.
    if (s[i] === ']') return i;
    if (s[i] === '<') depth++;
    else if (s[i] === '>' && --depth === 0) return i + 1;
  }
  return s.length;
}

const SPOKEN = /<(ip|uid|container) /g;

/** `<uid Pod web-<rs1>-<p1>>` → `<uid>`. */
function withoutReferences(s: string): string {
  let out = '';
  let last = 0;
  for (const m of s.matchAll(SPOKEN)) {
    if (m.index < last) continue;
    out += `${s.slice(last, m.index)}<${m[1]}>`;
    last = closing(s, m.index);
  }
  return out + s.slice(last);
}

/** Normalises a recording: `web-<rs1>-<p2>` → `web-*-*`. */
export const RECORDED: Canon = {
  text: (s) => {
    if (!s.includes('<') && !/\d/.test(s) && !s.includes('-')) return s;
    const plain = withoutReferences(s)
      .replace(/<(?:rs|p|x|rev|minute)(?:\d*|\?)>/g, '*')
      .replace(/containerd:\/\/[0-9a-f]{64}/g, 'containerd://<container>')
      .replace(HOLDER, '<holder>');
    return common(plain);
  },
};

export const UID = /\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g;
export const CONTAINER = /containerd:\/\/\w+/g;
const ORDINAL = 'apps.kubernetes.io/pod-index';
const IDENTITY = /^apiserver-[\w-]+$/;

/** Returns the random parts of an object's name and labels, each with the word of its placeholder. */
export function randomPartsOf({ kind, metadata }: KubeObject): readonly [string, string][] {
  const { name = '', generateName = '', labels } = metadata ?? {};
  const isGenerated = generateName !== '' && name.startsWith(generateName) && !labels?.[ORDINAL];
  const revision = kind === 'ControllerRevision' ? name : labels?.['controller-revision-hash'];
  const parts: [string | false | undefined, string][] = [
    [isGenerated && name.slice(generateName.length), kind === 'Pod' ? 'p' : 'x'],
    [/^apiserver-(\w{26})$/.exec(name)?.[1], 'x'],
    [labels?.['pod-template-hash'], 'rs'],
    [revision?.split('-').at(-1), 'rev'],
    [(kind === 'Job' || kind === 'Pod') && /-(\d{8})\b/.exec(name)?.[1], 'minute'],
  ];
  return parts.filter((p): p is [string, string] => Boolean(p[0]));
}

/** Replaces each recorded name in a text, such as `web-<rs1>-<p2>`, by that of the object it means. */
export function withOwnNames(
  text: string,
  nameOf: (recorded: string) => string | undefined,
): string {
  return text.replace(
    /(?:[\w.-]+<(?:rs|p|x|rev|minute)\d+>)+/g,
    (name) => nameOf(name) ?? name.replace(/<minute(\d)>/, '1000000$1'),
  );
}

/** Normalises a replay, using the random name parts collected from its objects. */
export class ReplayCanon implements Canon {
  readonly #random = new Set<string>();
  #pattern: RegExp | undefined;

  /** Learns the random parts of an object's names and labels. */
  learn(o: KubeObject): void {
    for (const [part] of randomPartsOf(o)) {
      if (this.#random.has(part)) continue;
      this.#random.add(part);
      this.#pattern = undefined;
    }
  }

  text(s: string): string {
    if (!/[-\d]/.test(s)) return s;
    const plain = s
      .replace(HOLDER, '<holder>')
      .replace(UID, '<uid>')
      .replace(CONTAINER, 'containerd://<container>')
      .replace(IDENTITY, 'apiserver-*');
    return common(this.#withoutRandom(plain));
  }

  #withoutRandom(s: string): string {
    if (this.#random.size === 0) return s;
    this.#pattern ??= new RegExp(`(^|-)(?:${[...this.#random].join('|')})(?![a-z0-9])`, 'g');
    let before = s;
    for (;;) {
      const after = before.replace(this.#pattern, '$1*');
      if (after === before) return after;
      before = after;
    }
  }
}
