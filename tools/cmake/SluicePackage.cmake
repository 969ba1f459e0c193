# What is installed where, and the Debian package: `cpack --config build/CPackConfig.cmake -G DEB`, or the target `package`.
# `cmake --install build --prefix DIR` brings the programs, their manual and the samples. A daemon's own places, such as
# /etc/sluice, are the package's alone.
set(packaging "${PROJECT_SOURCE_DIR}/tools/packaging")
set(made "${PROJECT_BINARY_DIR}/packaging")
set(documents share/doc/sluice)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME sluice)
string(REPLACE "-" "~" CPACK_PACKAGE_VERSION ${SLUICE_VERSION}) # for dpkg, 1.0.0~dev comes before 1.0.0
set(CPACK_PACKAGE_CONTACT "The authors of Sluice <sluice@example.org>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "booking engine: waiting room, seats and payment")
set(CPACK_PACKAGE_DESCRIPTION "Holds back a flood of people and lets them through in order: a waiting\n\
room in front, seats and stock behind it, payment at the end. One daemon, or\n\
several as one replicated system; no other database or broker is needed.")
set(CPACK_PACKAGING_INSTALL_PREFIX "/")
set(CPACK_INSTALL_CMAKE_PROJECTS "${PROJECT_BINARY_DIR};sluice;programs;/usr" "${PROJECT_BINARY_DIR};sluice;daemon;/")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "adduser, ca-certificates, fonts-noto-cjk, fonts-noto-color-emoji, fonts-noto-core, tzdata") # and the libraries, found by shlibdeps
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "age")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "nginx, prometheus")
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA "${made}/conffiles;${packaging}/postinst;${packaging}/prerm;${packaging}/postrm")

file(WRITE "${made}/conffiles" "/etc/sluice/sluiced.toml\n")
string(TIMESTAMP SLUICE_BUILD_DATE "%a, %d %b %Y %H:%M:%S +0000" UTC)
configure_file("${packaging}/changelog.in" "${made}/changelog" @ONLY)
execute_process(COMMAND gzip -9nkf "${made}/changelog" COMMAND_ERROR_IS_FATAL ANY)

set(CPACK_PRE_BUILD_SCRIPTS "${packaging}/finish.cmake")

# The manual is what the programs say of themselves.
find_program(HELP2MAN_PROGRAM help2man)
if(HELP2MAN_PROGRAM)
  foreach(page sluiced.8 sluicectl.1 sandbox-provider.1 sluice-demo.1)
    string(REGEX REPLACE "[.].*" "" program ${page})
    set(file "${PROJECT_SOURCE_DIR}/tools/${program}")
    if(TARGET ${program})
      set(file $<TARGET_FILE:${program}>)
    endif()
    add_custom_command(OUTPUT "${made}/${page}.gz" DEPENDS ${file} sluiced "${packaging}/manual"
      COMMAND SLUICE_BIN=$<TARGET_FILE_DIR:sluiced> "${packaging}/manual" ${file} "${made}/${page}" COMMAND gzip -9nf "${made}/${page}")
    list(APPEND man_pages "${made}/${page}.gz")
  endforeach()
  install(FILES "${made}/sluiced.8.gz" DESTINATION share/man/man8 COMPONENT programs)
  install(FILES "${made}/sluicectl.1.gz" "${made}/sandbox-provider.1.gz" "${made}/sluice-demo.1.gz" DESTINATION share/man/man1 COMPONENT programs)
else()
  message(WARNING "help2man is not installed: no manual pages are built, and cpack refuses to make the Debian package")
endif()

# A program with file capabilities ignores $ORIGIN.
set_target_properties(sluiced sluicectl sandbox-provider PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/sluice;/usr/lib/sluice")
install(TARGETS sluiced sluicectl sandbox-provider RUNTIME DESTINATION bin COMPONENT programs)
install(FILES "${SLUICE_CXX_LIBRARY}" DESTINATION lib/sluice RENAME libstdc++.so.6 COMPONENT programs)
install(PROGRAMS "${PROJECT_SOURCE_DIR}/tools/sluice-demo" DESTINATION bin COMPONENT programs)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/tools/demo" DESTINATION share/sluice COMPONENT programs) # a system may omit share/doc
install(FILES "${PROJECT_SOURCE_DIR}/src/api/web/buyer/event-file.schema.json" DESTINATION share/sluice COMPONENT programs)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/po" DESTINATION share/sluice COMPONENT programs PATTERN staff EXCLUDE PATTERN README.md EXCLUDE)
install(FILES "${packaging}/completion" DESTINATION share/bash-completion/completions RENAME sluicectl COMPONENT programs)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/cluster/samples/" DESTINATION ${documents}/examples COMPONENT programs
        PATTERN scale-bridges PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/tools/demo/" DESTINATION ${documents}/examples COMPONENT programs
        PATTERN festival.yaml EXCLUDE) # it needs the payment account that sluice-demo sets up
# These pages of the manual are installed side by side, so the links between them lose their folders.
foreach(page how-to/integrate/going-live.md how-to/operate/monitoring.md reference/runbook.md)
  cmake_path(GET page FILENAME name)
  add_custom_command(OUTPUT "${made}/${name}" DEPENDS "${PROJECT_SOURCE_DIR}/docs/${page}" VERBATIM
    COMMAND sed -E "s,[(][./a-z-]*/(going-live|monitoring|runbook)[.]md,(\\1.md,g" "${PROJECT_SOURCE_DIR}/docs/${page}" > "${made}/${name}")
  list(APPEND installed_pages "${made}/${name}")
endforeach()
# One file, with the JavaScript client in it.
file(GLOB shop_sources "${PROJECT_SOURCE_DIR}/tools/example-shop/*.mjs" "${PROJECT_SOURCE_DIR}/src/api/web/connection/*js")
add_custom_command(OUTPUT "${made}/example-shop.mjs" DEPENDS ${shop_sources} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
  COMMAND "${ESBUILD}" tools/example-shop/shop.mjs --bundle --platform=node --format=esm --log-level=warning "--outfile=${made}/example-shop.mjs")
install(FILES "${made}/example-shop.mjs" DESTINATION share/sluice COMPONENT programs)
add_custom_target(manual ALL DEPENDS ${man_pages} ${installed_pages} "${made}/example-shop.mjs")
install(FILES ${installed_pages} DESTINATION ${documents} COMPONENT programs)
install(DIRECTORY "${packaging}/monitoring" DESTINATION share/sluice COMPONENT programs)

install(FILES "${PROJECT_SOURCE_DIR}/cluster/sluiced.service" "${packaging}/sandbox-provider.service"
        DESTINATION usr/lib/systemd/system COMPONENT daemon EXCLUDE_FROM_ALL)
install(FILES "${packaging}/sluiced.toml" DESTINATION etc/sluice COMPONENT daemon EXCLUDE_FROM_ALL)
install(FILES "${packaging}/README.Debian" "${packaging}/copyright" "${made}/changelog.gz" DESTINATION usr/${documents}
        COMPONENT daemon EXCLUDE_FROM_ALL)

include(CPack)
