import { findMatches, goPattern } from '../../go/regexp.ts';
import type { RewriteRule } from '../../api/corefile/Corefile.ts';
import { fullName } from '../../api/corefile/Corefile.ts';
import type { DnsAnswer } from '../../network/dns/Dns.ts';

/** Returns a template with `{1}` replaced by the groups of a match; undefined without one. */
function expand(pattern: string, template: string, name: string): string | undefined {
  const [groups] = findMatches(goPattern(pattern), name, 1).found;
  return groups && fullName(template.replace(/\{(\d+)\}/g, (all, n) => groups[Number(n)] ?? all));
}

function applied({ match, from, to }: RewriteRule, name: string): string | undefined {
  if (match === 'regex') return expand(from, to, name);
  if (match === 'exact') return name === from ? to : undefined;
  if (match === 'prefix') return name.startsWith(from) ? to + name.slice(from.length) : undefined;
  if (match === 'suffix') return name.endsWith(from) ? name.slice(0, -from.length) + to : undefined;
  return name.includes(from) ? name.split(from).join(to) : undefined;
}

/** A question after the rules, and how its answer changes. */
interface Rewritten {
  readonly name: string;
  restore(answer: DnsAnswer): DnsAnswer;
}

/** Applies the name rules to a full name. Models: coredns plugin/rewrite */
export function rewriteName(rules: readonly RewriteRule[], asked: string): Rewritten {
  let name = asked;
  const back: ((owner: string) => string)[] = [];
  for (const rule of rules) {
    const [before, after] = [name, applied(rule, name)];
    if (after === undefined) continue;
    const { answer } = rule;
    if (answer === 'auto') back.unshift((owner) => (owner === after ? before : owner));
    else if (answer) back.unshift((owner) => expand(answer[0], answer[1], owner) ?? owner);
    name = after;
    if (!rule.continues) break;
  }
  const ownerOf = (owner: string): string => back.reduce((text, step) => step(text), owner);
  const restore = (answer: DnsAnswer): DnsAnswer =>
    back.length === 0
      ? answer
      : { ...answer, answers: answer.answers.map((r) => ({ ...r, name: ownerOf(r.name) })) };
  return { name, restore };
}
