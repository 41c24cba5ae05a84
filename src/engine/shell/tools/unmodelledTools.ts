/** Programs of coreutils, util-linux and the like that are not modelled. Running one reports that. */
export const UNMODELLED_PROGRAMS: readonly string[] =
  `b2sum base32 basenc chroot csplit dmesg factor flock fmt getconf hostid link locale logger logname mkfifo
  mknod nsenter passwd pr renice shred stty su sum tsort umount unexpand unshare users who`.split(
    /\s+/,
  );
