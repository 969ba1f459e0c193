# CPack runs this on the staged files, before it packs them.
set(root "${CPACK_TEMPORARY_DIRECTORY}")

file(GLOB programs RELATIVE "${root}/usr/bin" "${root}/usr/bin/*")
foreach(program ${programs})
  file(GLOB page "${root}/usr/share/man/man?/${program}.?.gz")
  if(NOT page)
    message(FATAL_ERROR "${program} has no manual page. Install help2man, then configure and build again.")
  endif()
endforeach()

execute_process(COMMAND strip --strip-unneeded "${root}/usr/lib/sluice/libstdc++.so.6" COMMAND_ERROR_IS_FATAL ANY)

# A strict umask must not end in folders the daemon cannot enter.
file(CHMOD_RECURSE "${root}/etc" "${root}/usr" DIRECTORY_PERMISSIONS
     OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
