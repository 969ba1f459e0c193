# cmake -DPO=… -DOUTPUT=… -P embed_catalogues.cmake: writes the PO files of a folder as the definition of `embedded_catalogues`.
cmake_minimum_required(VERSION 4.4)

file(GLOB_RECURSE names RELATIVE "${PO}" "${PO}/*.po" "${PO}/sluice.pot")
list(FILTER names EXCLUDE REGEX "staff/.*[.]pot$")
file(WRITE "${OUTPUT}" "// Generated from po/; edit the files there.\n#include \"base/i18n/built_in.hpp\"\n\n"
  "#pragma GCC diagnostic ignored \"-Woverlength-strings\"\n\n"
  "std::span<const sluice::i18n::embedded_catalogue> sluice::i18n::embedded_catalogues() {\n"
  "  using namespace std::string_view_literals;\n  static constexpr embedded_catalogue all[] = {\n")
foreach(name IN LISTS names)
  file(READ "${PO}/${name}" text)
  if(NOT name MATCHES "pot$")
    string(REGEX REPLACE "\n#[.|~][^\n]*" "" text "${text}") # notes for translators
  endif()
  file(APPEND "${OUTPUT}" "    {\"${name}\", R\"catalogue(${text})catalogue\"sv},\n")
endforeach()
file(APPEND "${OUTPUT}" "  };\n  return all;\n}\n")
