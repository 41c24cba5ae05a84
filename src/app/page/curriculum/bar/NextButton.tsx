import { ChevronRight } from 'lucide-react';
import { CourseLink } from './CourseLink.tsx';
import type { Next } from './useNext.ts';
import { useNext } from './useNext.ts';
import './courseBar.css';

/** The content of a button with the class `next-button`. */
export function NextLabel({ next }: { next: Next }) {
  return (
    <>
      <span>
        <small>{next.lead}</small> {next.title}
      </span>
      <ChevronRight size={18} aria-hidden />
    </>
  );
}

interface Props {
  readonly itemKey: string;
  /** The button is gray, because the item has more to try. */
  readonly isQuiet?: boolean;
}

/** Leads from a finished item to what follows it, and names that. */
export function NextButton({ itemKey, isQuiet = false }: Props) {
  const next = useNext(itemKey);
  if (!next) return null;
  return (
    <CourseLink
      className={isQuiet ? 'btn next-button next-quiet' : 'btn primary next-button'}
      data-id="course/next"
      href={next.url}
      onOpen={next.open}
    >
      <NextLabel next={next} />
    </CourseLink>
  );
}
