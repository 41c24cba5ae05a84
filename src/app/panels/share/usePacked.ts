import { useEffect, useEffectEvent, useState } from 'react';

/**
 * Returns the link that `pack` makes of a text. It is '' while there is no text or the link is being
 * made, because the previous link may contain what has since been left out.
 */
export function usePacked<Link>(
  source: string,
  pack: (source: string) => Promise<Link>,
): Link | '' {
  const [packed, setPacked] = useState<{ source: string; link: Link }>();
  const make = useEffectEvent(pack);
  useEffect(() => {
    let isWanted = true;
    if (source !== '') void make(source).then((link) => isWanted && setPacked({ source, link }));
    return () => void (isWanted = false);
  }, [source]);
  return packed?.source === source ? packed.link : '';
}
