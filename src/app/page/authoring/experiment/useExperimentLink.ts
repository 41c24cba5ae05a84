import { useEffect, useState } from 'react';
import { experimentUrl } from '../../../base/link/experimentUrl.ts';
import { experimentLink } from './experimentLink.ts';

/** Returns the `experimentLink` of one of the user's experiments, or its plain URL until that is made. */
export function useExperimentLink(name: string, source: string): string {
  const [made, setMade] = useState({ source: '', link: '' });
  useEffect(() => {
    let isWanted = true;
    void experimentLink({ name, source }).then((link) => isWanted && setMade({ source, link }));
    return () => void (isWanted = false);
  }, [name, source]);
  return made.source === source ? made.link : experimentUrl(name);
}
