"""The three demo sales lose every disk of their three nodes halfway, are restored by the manual's steps, and finish."""
from backups import Destination, await_copied, destroy
from cluster import Cluster
from harness import Case, main, wait_for
from sales.flash_sale import FlashSale
from sales.theatre import Theatre
from sales.university import University


class RestoredSales(Case):
    def run_sale(self, kind, scale, after_restore=lambda sale: None):
        folder = self.make_folder(kind.__name__)
        backup = Destination(folder)
        cluster = Cluster(folder, self.make_provider(kind.__name__).start(), 3, False, ("--public-url", "https://tickets.example", *backup.options))
        for node in cluster.nodes:
            self.addCleanup(node.end)

        class Lost(kind):
            def kill_leader(self, event):
                """Buyers are in the middle of their visits, but send nothing meanwhile. continuous_backup_test loses the last second."""
                self.killed = first = cluster[1]
                cluster.await_equal_states()
                for node in cluster.nodes:
                    await_copied(node)
                destroy(*cluster.nodes)
                assert "the end of the log" in backup.restore(first, "--name", first.title)
                cluster.start()
                after_restore(self)
                wait_for(lambda: not any(f["code"].startswith("SALE_") for f in first.describe()["findings"]), 60, first.describe, 0.2)
                self.crowd.is_restored = True

            def restart_killed(self):
                assert cluster.describe()["epoch"] == 2
        Lost(cluster.start(), folder / "sale", scale, connections=32).run()

    def test_theatre(self):
        self.run_sale(Theatre, 0.01)

    def test_university(self):
        self.run_sale(University, 0.03)

    def test_flash_sale(self):
        self.run_sale(FlashSale, 0.01, lambda sale: sale.ctl("reconcile", "drop", "--accept", "orders", "--reason", "none is missing"))


if __name__ == "__main__":
    main()
