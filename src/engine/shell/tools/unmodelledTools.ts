/** Programs of coreutils, util-linux and the like that are not modelled. Running one reports that. */
export const UNMODELLED_PROGRAMS: readonly string[] =
  `b2sum base32 basenc chroot csplit dmesg factor flock fmt getconf getopt hostid link locale logger logname mkfifo
  mknod nsenter passwd pr renice sha224sum sha384sum shred stty su sum tput tsort umount unexpand unshare users who`.split(
    /\s+/,
  );
