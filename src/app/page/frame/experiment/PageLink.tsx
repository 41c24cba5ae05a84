import type { ComponentProps } from 'react';
import { siblingUrl } from '../../../base/link/experimentUrl.ts';
import { CourseLink } from '../../curriculum/bar/CourseLink.tsx';

interface Props extends ComponentProps<'a'> {
  /** The parameters of the URL. */
  readonly to: Readonly<Record<string, string>>;
}

/** A link from an experiment to the full page, which resumes the user's own work. */
export function PageLink({ to, children, ...rest }: Props) {
  return (
    <CourseLink href={siblingUrl(to)} {...rest}>
      {children}
    </CourseLink>
  );
}
