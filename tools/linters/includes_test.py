"""Each rule of includes.py fails on a small tree that breaks it."""
import pathlib
import tempfile
import unittest

from includes import faults_in

TREE = {
    "src/base/core/id.hpp": "namespace sluice::wire {\n\nstruct id {};\n\n} // namespace sluice::wire\n",
    "src/base/net/socket.hpp": '#include "base/core/id.hpp"\n#include <boost/asio.hpp>\n',
    "src/domain/event/event.hpp": '#include "base/core/id.hpp"\n#include "sluice/event.pb.h"\n',
    "src/services/audit/audit.hpp": '#include "domain/event/event.hpp"\n',
    "tests/support/fixture.hpp": '#include "services/audit/audit.hpp"\n',
}


def faults_with(files: dict[str, str]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        for name, text in {**TREE, **files}.items():
            file = pathlib.Path(folder, name)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        return list(faults_in(pathlib.Path(folder)))


class Rules(unittest.TestCase):
    def assert_fault(self, files: dict[str, str], text: str) -> None:
        faults = faults_with(files)
        self.assertEqual(len(faults), 1, faults)
        self.assertIn(text, faults[0])

    def test_a_sound_tree(self) -> None:
        self.assertEqual(faults_with({}), [])

    def test_a_later_layer(self) -> None:
        self.assert_fault({"src/domain/event/a.cpp": '#include "services/audit/audit.hpp"'}, "later layer")
        self.assert_fault({"src/node/a.cpp": '#include "support/fixture.hpp"'}, "later layer")

    def test_a_level_that_is_always_active(self) -> None:
        levels = {"src/domain/model/feature_level.hpp": "".join(
            f" constexpr std::uint32_t {name}_level = {number};\n" for name, number in (("oldest_served", 8), ("repair", 8), ("new", 9)))}
        self.assert_fault({**levels, "src/services/audit/a.cpp": " level >= domain::repair_level"}, "delete the check")
        self.assertEqual(faults_with({**levels, "src/services/audit/a.cpp": " domain::new_level, domain::oldest_served_level",
                                      "src/domain/event/a.cpp": " repair_level"}), [])

    def test_the_parts_of_another_machine(self) -> None:
        for folder in ("model", "session/payment"):
            self.assert_fault({f"src/domain/{folder}/a.cpp": '#include "domain/event/event.hpp"'}, "part of a machine")
        self.assert_fault({"src/domain/payment/a.cpp": ""}, "none of the domain's folders")
        self.assertEqual(faults_with({"src/domain/model/a.hpp": "", "src/domain/event/queue/a.cpp": '#include "domain/model/a.hpp"'}), [])

    def test_a_cycle(self) -> None:
        self.assert_fault({"src/base/core/a.cpp": '#include "base/net/socket.hpp"'}, "core includes net at src/base/core/a.cpp:1")

    def test_a_partial_path(self) -> None:
        self.assert_fault({"src/base/core/a.cpp": '#include "id.hpp"'}, "whole path")

    def test_a_file_outside_the_layers(self) -> None:
        self.assert_fault({"src/misc/a.cpp": ""}, "no module")

    def test_a_foreign_namespace(self) -> None:
        self.assert_fault({"src/base/net/a.hpp": "namespace sluice::http {\n\nstruct a {};\n\n} // namespace sluice::http"}, "not sluice::http")

    def test_forward_declarations_and_specialisations(self) -> None:
        text = ("namespace rocksdb {\nclass DB;\n}\n\nnamespace sluice::net {\n\nstruct a {};\n\n} // namespace sluice::net\n"
                "namespace std {\n\ntemplate <>\nstruct hash<a> {\n  int x;\n};\n\n} // namespace std")
        self.assertEqual(faults_with({"src/base/net/a.hpp": text}), [])

    def test_a_crowded_folder(self) -> None:
        self.assertEqual(faults_with({f"tests/e2e/{n}.py": "" for n in range(50)}), [])
        self.assert_fault({f"tests/e2e/{n}.py": "" for n in range(51)}, "51 files")

    def test_a_pure_module(self) -> None:
        self.assert_fault({"src/domain/event/a.cpp": "#include <spdlog/spdlog.h>"}, "does I/O")

    def test_a_pure_folder(self) -> None:
        self.assert_fault({"src/services/control/policy/a.cpp": '#include "base/net/socket.hpp"'}, "is pure")

    def test_the_gate(self) -> None:
        self.assert_fault({"src/api/gate/a.cpp": '#include "base/net/socket.hpp"\n#include "domain/event/event.hpp"'}, "only src/base")


if __name__ == "__main__":
    unittest.main()
