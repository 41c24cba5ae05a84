import type { EndlessLoad } from '../../../protocol/load.ts';
import { OverTimeLink } from '../../base/screen/OverTimeLink.tsx';
import { LoadResults } from './LoadResults.tsx';

interface Props {
  readonly load: EndlessLoad;
  /** The key of the Service or Pod that the links are about, if it is known. */
  readonly subject?: string;
}

/** The results of the page's load, whose counts of failures lead to Over time. */
export function LinkedResults({ load, subject = '' }: Props) {
  const linked = (count: string) => <OverTimeLink subject={subject}>{count}</OverTimeLink>;
  return <LoadResults {...{ load, linked }} />;
}
