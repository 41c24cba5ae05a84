import { Database } from 'lucide-react';
import type { ReactNode } from 'react';
import { KindIcon } from '../../base/kit/KindIcon.tsx';
import { shortName } from '../../base/kit/shortName.ts';
import type { Remarks } from '../../base/picture/Remarks.ts';

/** Longer names are shortened in the middle. */
export const NAME_MAX = 24;

/** What a slide points out: the kinds or the uids of single owners that are lit, and remarks by kind. */
export interface Pointers {
  readonly light: readonly string[];
  readonly remarks: Remarks;
}

interface CardProps {
  readonly kind: string;
  readonly name?: string;
  readonly remark?: ReactNode;
  readonly isLit?: boolean;
}

/** An object or a kind: its icon, its kind, its name and the lecturer's remark. */
export function ObjectCard({ kind, name, remark, isLit }: CardProps) {
  return (
    <div className="objects-card flex-row" data-lit={isLit || undefined}>
      <KindIcon kind={kind} />
      <p>
        <b translate="no">{kind}</b>{' '}
        {name && (
          <span translate="no" title={name}>
            {shortName(name, NAME_MAX)}
          </span>
        )}
        {remark && <em>{remark}</em>}
      </p>
    </div>
  );
}

/** A PersistentVolumeClaim. */
export function Claim({ name }: { name: string }) {
  return (
    <span className="objects-claim flex-row" title={name}>
      <Database aria-hidden />
      {shortName(name, NAME_MAX)}
    </span>
  );
}

/** The number of things that a list leaves out. */
export function More({ count }: { count: number }) {
  return count > 0 && <b className="objects-more">+{count}</b>;
}

export function Arrow() {
  return <i className="objects-arrow" />;
}
