import { describe, expect, it } from 'vitest';
import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import { cardsOf, exitsOf } from './layout.ts';

/** Returns the setting of the node `a`, with backends on these nodes in the order of their rules. */
function settingOf(mode: PathSetting['mode'], nodes: string, { isLocal = false } = {}) {
  const backends = nodes.split('').map((name, i) => ({
    address: `10.244.0.${i + 1}:80`,
    node: { name },
    eligible: !isLocal || name === 'a',
  }));
  return { mode, node: { name: 'a' }, backends } as unknown as PathSetting;
}

const exitNumbers = (setting: PathSetting, request?: RequestPath): string =>
  exitsOf(cardsOf(setting, request))
    .map((card) => card.number)
    .join('');

describe('the cards of backends', () => {
  it.each([
    ['iptables', '231', '2…1'],
    ['nftables', '231', '21…'],
    ['ebpf', '231', '21…'],
    ['ipvs', '123', '12…'],
    ['userspace', '123', '12…'],
  ] as const)('have their exits in %s in the order %s, with a stack %s', (mode, three, four) => {
    // The opened node's backend has the first card and the last rule.
    expect(cardsOf(settingOf(mode, 'bba')).map((card) => card.members)).toEqual([[2], [0], [1]]);
    expect(exitNumbers(settingOf(mode, 'bba'))).toBe(three);
    expect(exitNumbers(settingOf(mode, 'bbba'))).toBe(four);
  });

  it('have no exit if a traffic policy leaves them out', () => {
    const cards = cardsOf(settingOf('iptables', 'bba', { isLocal: true }));
    expect(cards.map((card) => card.exit)).toEqual([1, undefined, undefined]);
  });

  it.each([
    ['iptables', ''],
    ['userspace', '12'],
  ] as const)('have in %s the exits "%s" if the rules choose no backend', (mode, numbers) => {
    const request = { first: { backend: -1 }, dials: [] } as unknown as RequestPath;
    expect(exitNumbers(settingOf(mode, 'ab'), request)).toBe(numbers);
  });
});
