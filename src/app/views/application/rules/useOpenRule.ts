import { useCallback, useState } from 'react';
import { parseKey } from '../../../../protocol/keys.ts';
import type { OpenRule } from '../../../base/draw/rules/RuleLayer.tsx';
import { keepUnchanged } from '../keepUnchanged.ts';

/** Returns the live diagram's open rule, and the function that takes it. A frame makes way for a rule without room on its edge. */
export function useOpenRule(makeWay: (namespace: string, headroom: number) => void) {
  const [open, setOpen] = useState<OpenRule>();
  const take = useCallback(
    (rule: OpenRule | undefined) => {
      setOpen((old) => keepUnchanged(old, rule));
      if (rule?.headroom) makeWay(parseKey(rule.place).name, rule.headroom);
    },
    [makeWay],
  );
  return [open, take] as const;
}
