import type { ComponentProps } from 'react';
import { CourseLink } from './CourseLink.tsx';
import type { Position } from './findPosition.ts';
import { itemUrl, openItem } from './openItem.ts';

/** A link to an item of a course. */
export function ItemLink({ course, chapter, item, ...rest }: Position & ComponentProps<'a'>) {
  return (
    <CourseLink {...rest} href={itemUrl(item)} onOpen={() => openItem(course, chapter, item)} />
  );
}
