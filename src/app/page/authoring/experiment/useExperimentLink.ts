import { useEffect, useState } from 'react';
import { experimentLink } from '../../../base/experimentFiles/experimentLink.ts';
import { experimentUrl } from '../../../base/link/experimentUrl.ts';

/** Returns the URL of one of the user's experiments. It contains the file as soon as that is compressed. */
export function useExperimentLink(name: string, source: string): string {
  const [made, setMade] = useState({ source: '', link: '' });
  useEffect(() => {
    let isWanted = true;
    void experimentLink({ name, source }).then((link) => isWanted && setMade({ source, link }));
    return () => void (isWanted = false);
  }, [name, source]);
  return made.source === source ? made.link : experimentUrl(name);
}
