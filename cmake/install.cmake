# Installs the programs, man pages, shell completion, systemd units, verifier page and licence.
# Supports any prefix, and DESTDIR.
include(GNUInstallDirs)
install(TARGETS otento otento-console otento-tools)
install(TARGETS otento-fleet otento-wallet OPTIONAL)  # A node-only build does not produce them.
install(FILES ${CMAKE_BINARY_DIR}/manual/otento-console.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
foreach(program otento otento-fleet otento-wallet)
  install(FILES ${CMAKE_BINARY_DIR}/manual/${program}.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES ${CMAKE_BINARY_DIR}/manual/${program}.bash RENAME ${program}
    DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
  install(FILES ${CMAKE_BINARY_DIR}/manual/_${program} DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
endforeach()
install(FILES ${CMAKE_SOURCE_DIR}/LICENSE ${CMAKE_SOURCE_DIR}/deploy/otento.toml ${CMAKE_SOURCE_DIR}/deploy/wallet.toml
  DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/otento)
otento_standalone_page(verifier_page verifier ${CMAKE_BINARY_DIR}/otento-verifier.html)
add_dependencies(otento-tools verifier_page)
install(FILES ${CMAKE_BINARY_DIR}/otento-verifier.html DESTINATION ${CMAKE_INSTALL_DATADIR}/otento)
# Generate the systemd units at install time: they contain the programs' paths, which depend on the prefix.
install(CODE "
  foreach(unit otento otento-wallet)
    set(OTENTO_PROGRAM \${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_BINDIR}/\${unit})
    configure_file(${CMAKE_SOURCE_DIR}/deploy/\${unit}.service.in
      \$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/lib/systemd/system/\${unit}.service @ONLY)
  endforeach()")
